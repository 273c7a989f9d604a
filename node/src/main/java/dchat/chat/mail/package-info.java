/** The addresses of accounts, and what has been mailed to them. */
package dchat.chat.mail;
