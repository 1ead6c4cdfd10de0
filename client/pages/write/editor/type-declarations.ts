import { parser } from '@lezer/javascript';

/**
 * Reads the TypeScript declarations of what students' code can use, with Lezer, the editor's parser. The editor's
 * completions and the reference beside it both come from this module, so neither can drift from the real types. It only
 * resolves the kinds of type that those declarations use.
 */

type SyntaxNode = ReturnType<typeof parser.parse>['topNode'];

export interface DocEntry {
  readonly name: string;
  /** The declaration's source, on one line. */
  readonly signature: string;
  /** The declaration's comment, on one line. Empty if it has none. */
  readonly doc: string;
}

export interface MemberDoc extends DocEntry {
  readonly isMethod: boolean;
}

/** Only an interface lists members. The signature of any other declaration is its whole text. */
export interface DeclarationDoc extends DocEntry {
  readonly members: readonly MemberDoc[];
}

/** A syntax node, with the text of its whole file. `scope` binds type parameters to their arguments. */
interface ScopedNode {
  readonly node: SyntaxNode;
  readonly text: string;
  readonly scope: ReadonlyMap<string, ScopedNode>;
}

interface TypedMember extends MemberDoc {
  readonly type: ScopedNode | null;
}

const typescriptParser = parser.configure({ dialect: 'ts' });

/** Names of nodes in Lezer's grammar. Wrappers, such as `declare module` and `export`, contain declarations. */
const WRAPPER_NODES = ['AmbientDeclaration', 'NamespaceDeclaration', 'Block', 'ExportDeclaration'];
const DECLARATION_NODES = [
  'InterfaceDeclaration',
  'TypeAliasDeclaration',
  'ClassDeclaration',
  'AmbientFunctionDeclaration',
];
const MEMBER_NODES = ['PropertyType', 'MethodType', 'PropertyDeclaration', 'MethodDeclaration'];

/** Limits how many types one query follows. Students can edit their lab's types, and make them recursive. */
const MAX_LOOKUPS = 200;

export class TypeDeclarations {
  readonly #declarations: Map<string, ScopedNode>;
  #lookupCount = 0;

  /**
   * @param texts the files to read. If two declare the same name, the later one counts
   * @param base the declarations that these files import
   */
  constructor(texts: readonly string[], base?: TypeDeclarations) {
    this.#declarations = new Map(base ? base.#declarations : []);
    for (const text of texts) this.#collect({ node: typescriptParser.parse(text).topNode, text, scope: new Map() });
  }

  /** The names of all declarations, in source order. */
  get names(): readonly string[] {
    return [...this.#declarations.keys()];
  }

  describe(name: string): DeclarationDoc | null {
    const declaration = this.#declarations.get(name);
    if (declaration === undefined) return null;
    const { node, text } = declaration;
    const body = childOf(declaration, 'ObjectType');
    const hasMembers = body !== null && node.name === 'InterfaceDeclaration';
    const signature = oneLine(text.slice(node.from, hasMembers ? body.node.from : node.to));
    // The comment of an exported or ambient declaration stands before its `export` or `declare`.
    const commentedNode =
      WRAPPER_NODES.includes(node.parent!.name) && node.parent!.name !== 'Block' ? node.parent! : node;
    return { name, signature, doc: docOf(commentedNode, text), members: hasMembers ? membersIn(body) : [] };
  }

  /**
   * What may follow the dot after a value of this type, or after one of its members.
   *
   * @param type such as 'LabHost<LabTypes>'
   * @param path such as ['tree'] for `host.tree.`
   */
  membersAt(type: string, path: readonly string[]): readonly MemberDoc[] {
    // The parser only reads whole statements, so the type is wrapped in an alias.
    const text = `type Queried = ${type}`;
    const alias = typescriptParser.parse(text).topNode.firstChild!;
    this.#lookupCount = 0;
    let members = this.#membersOf({ node: alias, text, scope: new Map() });
    for (const memberName of path) members = this.#membersOf(members.find(({ name }) => name === memberName)?.type);
    return members.filter(({ name }, index) => members.findIndex((other) => other.name === name) === index);
  }

  #collect(parent: ScopedNode): void {
    for (const child of childrenOf(parent)) {
      if (WRAPPER_NODES.includes(child.node.name)) this.#collect(child);
      if (!DECLARATION_NODES.includes(child.node.name)) continue;
      const name = childOf(child, 'TypeDefinition') ?? childOf(child, 'VariableDefinition');
      if (name) this.#declarations.set(textOf(name), child);
    }
  }

  #membersOf(type: ScopedNode | null | undefined): readonly TypedMember[] {
    if (!type || this.#lookupCount++ > MAX_LOOKUPS) return [];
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
        // In `Type['key']`, this is the key without its quotes.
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
  #instantiate(type: ScopedNode): ScopedNode | undefined {
    const name = textOf(typesIn(type)[0] ?? type);
    const typeArguments = typesIn(childOf(type, 'TypeArgList'));
    if (name === 'Partial' || name === 'Readonly') return typeArguments[0];
    const declaration = this.#declarations.get(name);
    if (declaration === undefined) return undefined;
    const parameters = childrenOf(childOf(declaration, 'TypeParamList')).filter(isNamed('TypeDefinition'));
    const bindings = parameters.flatMap((parameter, i) =>
      typeArguments[i] ? [[textOf(parameter), typeArguments[i]] as const] : [],
    );
    return { ...declaration, scope: new Map(bindings) };
  }

  /** Decides `T extends { name: infer X } ? A : B` by whether `T` has these members. */
  #branchOf([checkedType, pattern, whenTrue, whenFalse]: readonly ScopedNode[]): ScopedNode | undefined {
    if (!whenTrue) return undefined;
    const members = this.#membersOf(checkedType);
    const scope = new Map(whenTrue.scope);
    for (const patternMember of membersIn(pattern ?? null)) {
      const memberType = members.find(({ name }) => name === patternMember.name)?.type;
      if (!memberType) return whenFalse;
      const [inferred] = patternMember.type?.node.name === 'InferredType' ? typesIn(patternMember.type) : [];
      if (inferred) scope.set(textOf(inferred), memberType);
    }
    return { ...whenTrue, scope };
  }
}

/** The public members of an object type, or of the body of a class. */
function membersIn(body: ScopedNode | null): readonly TypedMember[] {
  return childrenOf(body).flatMap((member) => {
    const { node, text } = member;
    const name = MEMBER_NODES.includes(node.name) ? childOf(member, 'PropertyDefinition') : null;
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

const textOf = ({ node, text }: ScopedNode): string => text.slice(node.from, node.to);

const isNamed = (name: string) => (child: ScopedNode) => child.node.name === name;

const childOf = (parent: ScopedNode, name: string): ScopedNode | null => childrenOf(parent).find(isNamed(name)) ?? null;

const typesIn = (parent: ScopedNode | null): readonly ScopedNode[] =>
  childrenOf(parent).filter(({ node }) => node.type.is('Type'));

function childrenOf(parent: ScopedNode | null): readonly ScopedNode[] {
  if (parent === null) return [];
  const children: ScopedNode[] = [];
  for (let node = parent.node.firstChild; node; node = node.nextSibling) children.push({ ...parent, node });
  return children;
}
