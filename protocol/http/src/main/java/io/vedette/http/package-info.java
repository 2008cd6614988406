/**
 * The HTTP port that every process may open: who asks, and which subject answers. It has a thread
 * of its own, so that nothing here delays commands.
 */
package io.vedette.http;
