@org.jspecify.annotations.NullUnmarked
package io.phenixdb.spring.boot;
