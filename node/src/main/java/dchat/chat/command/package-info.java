/**
 * The commands that the log contains, their results and their encoding. Uses no other package, so
 * that its users don't depend on how the chat is stored.
 *
 * <p>Start with {@link dchat.chat.command.LogCommand}, which lists the file of each feature.
 */
package dchat.chat.command;
