/** The part of mime that we use. The version that Fastify also loads has no types of its own. */
declare module "mime" {
  const mime: { getType(path: string): string | null; getExtension(type: string): string | null };
  export default mime;
}
