/**
 * Support code that every Vedette process needs: configuration, logging, durable files and
 * integration with the operating system. It depends on no other Vedette module.
 */
package io.vedette.runtime;
