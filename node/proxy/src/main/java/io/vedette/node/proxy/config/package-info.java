/** The proxy's directives and their values. */
package io.vedette.node.proxy.config;
