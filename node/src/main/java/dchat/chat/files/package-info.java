/**
 * Keeps the bytes of files right: checks them when they are read and in the background, and repairs
 * them from peers. Read {@link dchat.chat.files.CheckedFiles} first.
 */
package dchat.chat.files;
