/** The part of http_ece that we use. It has no types of its own. */
declare module "http_ece" {
  const ece: {
    encrypt(
      content: Buffer,
      parameters: {
        readonly version: "aes128gcm";
        /** The sender's key pair. */
        readonly privateKey: import("node:crypto").ECDH;
        /** The receiver's public key and secret, in base64url. */
        readonly dh: string;
        readonly authSecret: string;
      },
    ): Buffer;
  };
  export default ece;
}
