/** Routes of accounts, sessions, invitations, bots and profiles. */
package dchat.http.endpoint.account;
