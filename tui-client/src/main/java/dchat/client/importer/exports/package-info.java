/**
 * Reads what other chats export. {@link dchat.client.importer.exports.Export} is the entrance: it
 * finds out which chat a file comes from, and {@link dchat.client.importer.exports.Spool} collects
 * the messages.
 */
package dchat.client.importer.exports;
