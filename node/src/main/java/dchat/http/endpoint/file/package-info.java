/** Routes that upload and download files. */
package dchat.http.endpoint.file;
