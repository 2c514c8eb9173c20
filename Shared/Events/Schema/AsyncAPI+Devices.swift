/// A part of a device's message that decodes itself by hand, and therefore states its own schema.
public protocol SelfDescribing: Decodable {
    static func schema() throws -> JSONValue
}

/// The part of the document that describes hardware. Its messages are plain JSON, and their types belong to Access.
extension AsyncAPI {
    /// One topic on the exchange `school.edge`, with its message.
    public struct DeviceTopic: Sendable {
        /// The last word of the topic, such as `reading`.
        let kind: String
        let isFromDevice: Bool
        let description: String
        let payload: JSONValue
        let examples: [JSONValue]

        public init(_ kind: String, isFromDevice: Bool, description: String, payload: JSONValue, examples: [JSONValue]) {
            self.kind = kind
            self.isFromDevice = isFromDevice
            self.description = description
            self.payload = payload
            self.examples = examples
        }

        private var side: String { isFromDevice ? "device" : "gate" }
        var key: String { "\(side)_\(kind)" }

        var channel: JSONValue {
            let message: JSONValue = [
                "name": .text("\(side).\(kind)"), "contentType": "application/json", "payload": payload,
                "examples": .array(examples.map { ["payload": $0] }),
            ]
            let exchange: JSONValue = ["name": "school.edge", "type": "topic", "durable": true, "autoDelete": false, "vhost": "/"]
            return [
                "address": .text("\(side).{device}.\(kind)"),
                "description": .text("\(description) The MQTT topic is \(side)/{device}/\(kind)."),
                "parameters": ["device": ["description": "The name of the device."]],
                "messages": .object([kind: message]),
                "bindings": ["amqp": ["is": "routingKey", "exchange": exchange, "bindingVersion": "0.3.0"]],
            ]
        }

        var operation: (key: String, value: JSONValue) {
            let action: String = isFromDevice ? "receive" : "send"
            let value: JSONValue = [
                "action": .text(action), "channel": ["$ref": .text("#/channels/\(key)")], "tags": [["name": "access"]],
                "messages": [["$ref": .text("#/channels/\(key)/messages/\(kind)")]],
            ]
            return ("access_\(action)_\(key)", value)
        }
    }

    /// Returns the JSON Schema of what a type decodes, with its nested structures written out.
    ///
    /// - Throws: when a type cannot be described.
    public static func schema(of type: any Decodable.Type) throws -> JSONValue {
        try SchemaProbe(isInline: true).schema(of: type)
    }
}
