import { parser } from '@lezer/javascript';

/**
 * Reads the TypeScript that declares what students' code can use. The editor's completions and the reference beside it
 * both come from here, so neither can drift from the contract. It follows as many kinds of type as the contracts use.
 */

type SyntaxNode = ReturnType<typeof parser.parse>['topNode'];

export interface Described {
  readonly name: string;
  /** As it's declared, on one line. */
  readonly signature: string;
  /** Its comment, on one line. Empty if it has none. */
  readonly doc: string;
}

export interface Member extends Described {
  readonly isMethod: boolean;
}

/** An interface has members. The signature of any other declaration says everything. */
export interface Declared extends Described {
  readonly members: readonly Member[];
}

/** A piece of a file, with the arguments of the type parameters that it may use. */
interface Syntax {
  readonly node: SyntaxNode;
  readonly text: string;
  readonly scope: ReadonlyMap<string, Syntax>;
}

interface TypedMember extends Member {
  readonly type: Syntax | null;
}

const typescript = parser.configure({ dialect: 'ts' });

const WRAPPERS = ['AmbientDeclaration', 'NamespaceDeclaration', 'Block', 'ExportDeclaration'];
const DECLARATIONS = ['InterfaceDeclaration', 'TypeAliasDeclaration', 'ClassDeclaration', 'AmbientFunctionDeclaration'];
const MEMBERS = ['PropertyType', 'MethodType', 'PropertyDeclaration', 'MethodDeclaration'];

/** Limits how many types one query follows. Students can edit their lab's types, and make them recursive. */
const MAX_LOOKUPS = 200;

export class Contract {
  readonly #declarations: Map<string, Syntax>;
  #lookups = 0;

  /**
   * @param texts of files. If two declare the same name, the later one counts
   * @param base what these files import
   */
  constructor(texts: readonly string[], base?: Contract) {
    this.#declarations = new Map(base ? base.#declarations : []);
    for (const text of texts) this.#collect({ node: typescript.parse(text).topNode, text, scope: new Map() });
  }

  /** The names of all declarations, in source order. */
  get names(): readonly string[] {
    return [...this.#declarations.keys()];
  }

  declared(name: string): Declared | null {
    const declaration = this.#declarations.get(name);
    if (declaration === undefined) return null;
    const { node, text } = declaration;
    const body = childOf(declaration, 'ObjectType');
    const hasMembers = body !== null && node.name === 'InterfaceDeclaration';
    const signature = oneLine(text.slice(node.from, hasMembers ? body.node.from : node.to));
    const commented = WRAPPERS.includes(node.parent!.name) && node.parent!.name !== 'Block' ? node.parent! : node;
    return { name, signature, doc: docOf(commented, text), members: hasMembers ? membersIn(body) : [] };
  }

  /**
   * What may follow the dot after a value of this type, or after one of its members.
   *
   * @param type such as 'LabHost<LabTypes>'
   * @param path such as ['tree'] for `host.tree.`
   */
  membersAt(type: string, path: readonly string[]): readonly Member[] {
    const text = `type Asked = ${type}`;
    const alias = typescript.parse(text).topNode.firstChild!;
    this.#lookups = 0;
    let members = this.#membersOf({ node: alias, text, scope: new Map() });
    for (const step of path) members = this.#membersOf(members.find(({ name }) => name === step)?.type);
    return members.filter(({ name }, place) => members.findIndex((other) => other.name === name) === place);
  }

  #collect(parent: Syntax): void {
    for (const child of childrenOf(parent)) {
      if (WRAPPERS.includes(child.node.name)) this.#collect(child);
      if (!DECLARATIONS.includes(child.node.name)) continue;
      const name = childOf(child, 'TypeDefinition') ?? childOf(child, 'VariableDefinition');
      if (name) this.#declarations.set(textOf(name), child);
    }
  }

  #membersOf(type: Syntax | null | undefined): readonly TypedMember[] {
    if (!type || this.#lookups++ > MAX_LOOKUPS) return [];
    const parts = typesIn(type);
    switch (type.node.name) {
      case 'ObjectType':
        return membersIn(type);
      case 'ClassDeclaration':
        return membersIn(childOf(type, 'ClassBody'));
      case 'TypeName':
        return this.#membersOf(type.scope.get(textOf(type)) ?? this.#declarations.get(textOf(type)));
      case 'ParameterizedType':
        return this.#membersOf(this.#instantiate(type));
      case 'IndexedType': {
        const key = parts[1] && textOf(parts[1]).slice(1, -1);
        return this.#membersOf(this.#membersOf(parts[0]).find(({ name }) => name === key)?.type);
      }
      case 'ConditionalType':
        return this.#membersOf(this.#branchOf(parts));
      case 'InterfaceDeclaration':
      case 'TypeAliasDeclaration':
      case 'IntersectionType':
      case 'UnionType':
      case 'ParenthesizedType':
        return parts.flatMap((part) => this.#membersOf(part));
      default:
        return [];
    }
  }

  /** The declaration of `Name<A, B>`, with its parameters bound to `A` and `B`. */
  #instantiate(type: Syntax): Syntax | undefined {
    const name = textOf(typesIn(type)[0] ?? type);
    const given = typesIn(childOf(type, 'TypeArgList'));
    if (name === 'Partial' || name === 'Readonly') return given[0];
    const declaration = this.#declarations.get(name);
    if (declaration === undefined) return undefined;
    const parameters = childrenOf(childOf(declaration, 'TypeParamList')).filter(isA('TypeDefinition'));
    const bound = parameters.flatMap((parameter, i) => (given[i] ? [[textOf(parameter), given[i]] as const] : []));
    return { ...declaration, scope: new Map(bound) };
  }

  /** Decides `T extends { name: infer X } ? A : B` by whether `T` has these members. */
  #branchOf([checked, pattern, ifSo, otherwise]: readonly Syntax[]): Syntax | undefined {
    if (!ifSo) return undefined;
    const members = this.#membersOf(checked);
    const scope = new Map(ifSo.scope);
    for (const wanted of membersIn(pattern ?? null)) {
      const found = members.find(({ name }) => name === wanted.name)?.type;
      if (!found) return otherwise;
      const [inferred] = wanted.type?.node.name === 'InferredType' ? typesIn(wanted.type) : [];
      if (inferred) scope.set(textOf(inferred), found);
    }
    return { ...ifSo, scope };
  }
}

/** The public members of an object type, or of the body of a class. */
function membersIn(body: Syntax | null): readonly TypedMember[] {
  return childrenOf(body).flatMap((member) => {
    const { node, text } = member;
    const name = MEMBERS.includes(node.name) ? childOf(member, 'PropertyDefinition') : null;
    if (name === null || childOf(member, 'Privacy') || textOf(name) === 'constructor') return [];
    const isGetter = childOf(member, 'get') !== null;
    const isMethod = childOf(member, 'ParamList') !== null && !isGetter;
    const end = (childOf(member, 'Block') ?? childOf(member, 'Equals'))?.node.from ?? node.to;
    const [type = null] = isMethod ? [] : typesIn(childOf(member, 'TypeAnnotation'));
    const signature = oneLine(text.slice(name.node.from, end));
    return {
      name: textOf(name),
      signature: isGetter ? signature.replace('()', '') : signature,
      doc: docOf(node, text),
      isMethod,
      type,
    };
  });
}

function docOf({ prevSibling: comment }: SyntaxNode, text: string): string {
  if (comment?.name !== 'BlockComment') return '';
  const lines = text.slice(comment.from + '/**'.length, comment.to - '*/'.length).replace(/^\s*\* ?/gm, '');
  return lines
    .replace(/@param (\w+)/g, '`$1`:')
    .replace(/\s+/g, ' ')
    .trim();
}

/** Joins formatted code into one line, without its trailing commas. */
const oneLine = (code: string): string =>
  code
    .replace(/([([])\n\s*/g, '$1')
    .replace(/,\n\s*([)\]])/g, '$1')
    .replace(/\s+/g, ' ')
    .replace(/[; ]+$/, '');

const textOf = ({ node, text }: Syntax): string => text.slice(node.from, node.to);

const isA = (name: string) => (syntax: Syntax) => syntax.node.name === name;

const childOf = (parent: Syntax, name: string): Syntax | null => childrenOf(parent).find(isA(name)) ?? null;

const typesIn = (parent: Syntax | null): readonly Syntax[] =>
  childrenOf(parent).filter(({ node }) => node.type.is('Type'));

function childrenOf(parent: Syntax | null): readonly Syntax[] {
  if (parent === null) return [];
  const children: Syntax[] = [];
  for (let node = parent.node.firstChild; node; node = node.nextSibling) children.push({ ...parent, node });
  return children;
}
