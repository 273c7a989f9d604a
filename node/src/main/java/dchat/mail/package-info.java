/** Sends e-mail to people who are away. Only {@code SmtpMailer} talks to the mail server. */
package dchat.mail;
