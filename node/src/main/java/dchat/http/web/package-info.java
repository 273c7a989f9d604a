/** Serves the browser client and the description of the API. */
package dchat.http.web;
