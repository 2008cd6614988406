/** What the keyspace needs from a value of any type, and the string value. */
package io.vedette.store.keyspace.value;
