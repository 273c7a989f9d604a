/** Routes of {@code dchat import}. */
package dchat.http.endpoint.imports;
