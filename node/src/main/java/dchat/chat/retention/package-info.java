/**
 * Erases accounts and expired data ({@code ErasureRules}), and guards the time that decides when.
 */
package dchat.chat.retention;
