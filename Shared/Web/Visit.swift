public import Directory
public import Events
public import Foundation
public import HTTPTypes
public import Kernel

/// One request and who makes it: everything a page or form is built from.
public struct Visit: Sendable {
    /// Who asks; a nobody on pages that need no sign-in.
    public internal(set) var viewer: Viewer
    public let isSignedIn: Bool
    /// The staff's pages that the token names.
    public internal(set) var sections: [String]
    /// The topics of a family that nobody has opened to this guardian.
    public let closed: Set<Topic>
    /// The schools of the reader's children, or his own: their names and telephones stand below the page.
    public internal(set) var schools: [SchoolRecord]
    public let language: Language
    public let now: Date
    /// The zone of the school that the request is about.
    public internal(set) var zone: SchoolZone
    public let method: HTTPRequest.Method
    /// Without the query.
    public let path: String
    public let head: HTTPFields
    /// Whom it is about, as the route's subject was found.
    public let subject: Subject
    /// Whether a program asked, which gets JSON.
    public let wantsJSON: Bool
    /// Where the request came from, as the proxy says.
    public let address: String
    /// The till or terminal that presented its key, on routes for devices.
    public let device: PresentedDevice?

    /// The pupil at a terminal, on routes of the door `kiosk`.
    public var guest: KioskGuest? = nil

    var workplaces: Workplaces = Workplaces()
    /// Nil if it is not known which of `schools` are the family's; all of them then count for both menus.
    var ties: SchoolTies? = nil
    /// The first pages of the reader's roles, as the token names them.
    var starts: [String] = []
    /// The topics that are open to the user for only some of his children.
    var partlyClosed: [String] = []
    /// As the token names it.
    var provedUntil: Date? = nil
    /// When the user's session expires unless it is renewed; nil if the token does not say.
    public internal(set) var sessionEnds: Date? = nil
    /// The version of the rights by which the request was allowed; nil where no permission is checked.
    var rightsVersion: Int64? = nil
    /// Why the page's form does not work yet.
    var holdNotice: String? = nil
    /// The warning above the page, if its route has one for the reader.
    var notice: FirstPageNotice? = nil
    /// The request was larger than what is read of one: `body` is its beginning.
    var oversize: Oversize? = nil
    /// The form was refused, and is read only to be shown once more.
    var isShownAgain = false
    /// Where looks at a child are noted.
    var noted: (@Sendable (UUID) -> Void)? = nil
    var backgroundTurns: Turns? = nil
    /// Notes what the route's handler reads, in a debug build.
    var audit: InputAudit? = nil
    /// What the user sees of a request that is answered in the background; nil for any other.
    public internal(set) var progress: WorkProgress? = nil
    let parameters: [String: String]
    let queryItems: Form
    let body: Data
    let catalogue: Catalogue

    /// How money, days and times are written for this reader.
    public var format: Format { Format(language, zone: zone) }
    /// The day it is at the school.
    public var today: Day { zone.day(of: now) }

    /// A text of the interface in the reader's language, its `%@` filled in.
    public func tr(_ english: String, _ values: any CustomStringConvertible...) -> String {
        catalogue.text(english, language).filled(values)
    }

    /// A text that depends on a number, its `%d` being the number.
    public func trn(_ count: Int, _ one: String, _ many: String) -> String { catalogue.text(count, one, many, language) }

    /// A part of the path that stood in braces.
    public func parameter(_ name: String) throws -> String {
        // Nothing is called by what cannot be kept.
        guard let value = parameters[name], value.canBeKept else { throw Problem.notFound }
        return value
    }

    /// A part of the path that must be an identifier; what is none is not found.
    public func uuid(_ name: String) throws -> UUID {
        guard let id = UUID(uuidString: try parameter(name)) else { throw Problem.notFound }
        return id
    }

    /// Notes that a member of staff looks at a child (BY-10), on a page that is about nobody in particular until he has found
    /// one. Pages about a child note it by themselves.
    public func looks(at child: UUID) { noted?(child) }

    /// The form that was sent: URL-encoded, with files (`multipart/form-data`), or a flat JSON object from a program.
    ///
    /// - Throws: ``FieldErrors`` for values that weigh more than their letters can; the form that is shown again is without them.
    func form() async throws -> Form {
        let form = try sentForm()
        guard form.overweight.isEmpty || isShownAgain else {
            var errors = FieldErrors()
            for name in form.overweight { errors[name] = self.tr("This is too long: accents and invisible characters count too.") }
            throw errors
        }
        return audit?.observing(form: form) ?? form
    }

    private func sentForm() throws -> Form {
        if let type = head[.contentType], type.lowercased().hasPrefix("multipart/") {
            if oversize != nil { return Form(beginning: body, contentType: type) }
            do { return try Form(multipart: body, contentType: type) } catch {
                throw Problem(.badRequest, "The request cannot be understood", detail: tr("The form with files did not arrive whole."))
            }
        }
        // The megabytes that a route allows for files would hold millions of values, each of which takes memory.
        guard body.count <= 1 << 20 || body.count(where: { $0 == UInt8(ascii: "&") || $0 == UInt8(ascii: ",") }) <= 100_000 else {
            throw Problem(.badRequest, "The request cannot be understood", detail: tr("The form has too many values."))
        }
        if head[.contentType]?.hasPrefix("application/json") == true {
            guard let object = try? JSONDecoder().decode([String: Scalar].self, from: body) else {
                throw Problem(.badRequest, "The request cannot be understood", detail: tr("A JSON object of plain values is expected."))
            }
            let values = object.mapValues(\.texts)
            guard values.values.allSatisfy({ $0.allSatisfy { !$0.hasZero } }) else { throw Problem.badRequest }
            return Form(values: values)
        }
        return Form(encoded: String(decoding: body, as: UTF8.self))
    }

    /// The JSON that a program or device sent.
    public func json<Value: Decodable>(_ type: Value.Type) throws -> Value {
        let decoder = JSONDecoder()
        decoder.dateDecodingStrategy = .custom { decoder in
            let container = try decoder.singleValueContainer()
            guard let date = Date(iso8601: try container.decode(String.self)) else {
                throw DecodingError.dataCorruptedError(in: container, debugDescription: "no moment in ISO 8601")
            }
            return date
        }
        // The character 0 can be written in JSON only so; nobody means it, and no database keeps it.
        guard body.range(of: Data(#"\u0000"#.utf8)) == nil else { throw Problem.badRequest }
        do {
            return try decoder.decode(type, from: body)
        } catch {
            throw Problem(.badRequest, "The request cannot be understood", detail: Self.explain(error))
        }
    }

    /// The value of a cookie.
    public func cookie(_ name: String) -> String? { Self.cookie(name, in: head) }

    static func cookie(_ name: String, in head: HTTPFields) -> String? {
        for line in head[values: .cookie] {
            for pair in line.utf8.split(separator: UInt8(ascii: ";")) {
                let parts: [Substring] = pair.split(separator: UInt8(ascii: "="), maxSplits: 1).map(Substring.init)
                if parts.count == 2, parts[0].trimmingCharacters(in: .whitespaces) == name { return String(parts[1]) }
            }
        }
        return nil
    }

    private static func explain(_ error: any Error) -> String {
        switch error {
        case DecodingError.keyNotFound(let key, _): "«\(key.stringValue)» is missing"
        case DecodingError.typeMismatch(_, let context), DecodingError.valueNotFound(_, let context),
            DecodingError.dataCorrupted(let context):
            "\(context.codingPath.map(\.stringValue).joined(separator: ".")): \(context.debugDescription)"
        default: "it is no JSON"
        }
    }

    private enum Scalar: Decodable {
        case one(String)
        case many([String])

        var texts: [String] {
            switch self {
            case .one(let text): [text]
            case .many(let texts): texts
            }
        }

        init(from decoder: any Decoder) throws {
            let container = try decoder.singleValueContainer()
            if container.decodeNil() {
                self = .many([])
            } else if let text = try? container.decode(String.self) {
                self = .one(text)
            } else if let number = try? container.decode(Int64.self) {
                self = .one("\(number)")
            } else if let flag = try? container.decode(Bool.self) {
                self = .one(flag ? "true" : "false")
            } else {
                self = .many(try container.decode([String].self))
            }
        }
    }
}
