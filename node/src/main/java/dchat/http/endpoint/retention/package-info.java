/** Routes that show what would be erased, and confirm the time that erasure goes by. */
package dchat.http.endpoint.retention;
