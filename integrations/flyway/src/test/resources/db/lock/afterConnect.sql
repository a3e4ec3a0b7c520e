SET TIME ZONE '${zone}';
