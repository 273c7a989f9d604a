/** Accounts, sessions and invitations. Start with {@code AccountRules} and {@code SignInRules}. */
package dchat.chat.account;
