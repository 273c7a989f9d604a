/** Routes of rooms and direct messages: post, read, change and search. */
package dchat.http.endpoint.conversation;
