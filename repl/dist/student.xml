<?xml version="1.0" encoding="UTF-8"?>
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
    <id>student</id>
    <formats>
        <format>zip</format>
        <format>tar.gz</format>
    </formats>
    <componentDescriptors>
        <componentDescriptor>common.xml</componentDescriptor>
    </componentDescriptors>
</assembly>
