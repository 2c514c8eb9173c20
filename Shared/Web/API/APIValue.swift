public import Foundation
public import Kernel

/// What a value of the API is in JSON, from which its OpenAPI schema is written.
public indirect enum APIType: Sendable {
    public struct Property: Sendable {
        let name: String
        let about: String
        let type: APIType
    }

    case identifier, text, flag, integer, kopecks, day, moment
    case choice([String])
    case optional(APIType)
    case list(APIType)
    case object(name: String, [Property])
}

/// A value that the API can both describe and write.
public protocol APIValue: Sendable {
    static var apiType: APIType { get }
    func write(to writer: inout APIWriter)
}

/// An enumeration whose raw values the API writes.
public protocol APIChoice: APIValue, CaseIterable, RawRepresentable where RawValue == String {}

extension APIChoice {
    public static var apiType: APIType { .choice(allCases.map(\.rawValue)) }
    public func write(to writer: inout APIWriter) { writer.write(text: rawValue) }
}

extension UUID: APIValue {
    public static var apiType: APIType { .identifier }
    public func write(to writer: inout APIWriter) { writer.write(identifier: self) }
}

extension String: APIValue {
    public static var apiType: APIType { .text }
    public func write(to writer: inout APIWriter) { writer.write(text: self) }
}

extension Bool: APIValue {
    public static var apiType: APIType { .flag }
    public func write(to writer: inout APIWriter) { writer.append(self ? "true" : "false") }
}

extension Int: APIValue {
    public static var apiType: APIType { .integer }
    public func write(to writer: inout APIWriter) { writer.write(number: Int64(self)) }
}

extension Int64: APIValue {
    public static var apiType: APIType { .integer }
    public func write(to writer: inout APIWriter) { writer.write(number: self) }
}

extension Money: APIValue {
    public static var apiType: APIType { .kopecks }
    public func write(to writer: inout APIWriter) { writer.write(number: kopecks) }
}

extension Day: APIValue {
    public static var apiType: APIType { .day }
    public func write(to writer: inout APIWriter) { writer.write(day: self) }
}

extension Date: APIValue {
    public static var apiType: APIType { .moment }
    public func write(to writer: inout APIWriter) { writer.write(moment: self) }
}

extension Optional: APIValue where Wrapped: APIValue {
    public static var apiType: APIType { .optional(Wrapped.apiType) }

    public func write(to writer: inout APIWriter) {
        guard let value: Wrapped = self else { return writer.append("null") }
        value.write(to: &writer)
    }
}

extension Array: APIValue where Element: APIValue {
    public static var apiType: APIType { .list(Element.apiType) }

    public func write(to writer: inout APIWriter) {
        writer.append("[")
        for index in indices {
            if index > 0 { writer.append(",") }
            self[index].write(to: &writer)
        }
        writer.append("]")
    }
}
