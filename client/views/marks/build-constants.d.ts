/** The address of the folder with the faces' pictures, with a slash at its end: see `faces-plugin.ts`. */
declare const FACES_URL: string;
