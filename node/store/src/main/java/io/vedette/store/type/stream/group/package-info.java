/** Consumer groups and their pending entries. */
package io.vedette.store.type.stream.group;
