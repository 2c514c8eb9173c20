/// One field of an object of the API. The same declaration writes the field and describes it in OpenAPI.
public struct APIField<Object: Sendable>: Sendable {
    let property: APIType.Property
    /// The name in quotes, and the colon.
    let key: [UInt8]
    let write: @Sendable (Object, inout APIWriter) -> Void

    /// - Parameters:
    ///   - name: in snake case.
    ///   - about: the description for OpenAPI.
    public init<Value: APIValue>(_ name: String, _ about: String, _ value: @escaping @Sendable (Object) -> Value) {
        property = APIType.Property(name: name, about: about, type: Value.apiType)
        key = Array("\"\(name)\":".utf8)
        write = { object, writer in value(object).write(to: &writer) }
    }
}

/// An object of the API. Its type's name is the name of its schema, and every field is always written.
public protocol APIObject: APIValue {
    static var fields: [APIField<Self>] { get }
}

extension APIObject {
    public static var apiType: APIType { .object(name: String(describing: Self.self), fields.map(\.property)) }

    public func write(to writer: inout APIWriter) {
        let fields: [APIField<Self>] = Self.fields
        writer.append("{")
        for index in fields.indices {
            if index > 0 { writer.append(",") }
            writer.append(bytes: fields[index].key)
            fields[index].write(self, &writer)
        }
        writer.append("}")
    }
}

/// A row of a list.
public protocol APIRow: APIObject {
    /// The row's place in the order of its list.
    var cursor: APICursor { get }
}
