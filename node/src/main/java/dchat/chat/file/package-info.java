/**
 * Files, stored in parts. {@code FileRules} writes them. {@code CheckedFiles} reads and checks
 * their bytes, and repairs them from peers.
 */
package dchat.chat.file;
