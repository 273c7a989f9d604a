/** Imports the rooms and messages of another chat. Start with {@code ImportRules}. */
package dchat.chat.imports;
