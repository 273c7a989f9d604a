/** Makes text safe for a terminal, and measures it in columns. */
package dchat.client.unicode;
