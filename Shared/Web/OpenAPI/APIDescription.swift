import Events

/// Describes the API's lists in OpenAPI, and collects the schemas of their rows.
struct APIDescription {
    static let securityScheme: JSONText = [
        "type": "http", "scheme": "bearer", "description": "A read-only API key, which a director or the authorised body issues.",
    ]

    private static let problems: [String: String] = [
        "400": "A parameter is unknown, repeated or invalid; `errors` names it.",
        "401": "The key is missing, unknown, revoked or past its last day.",
        "403": "The key lacks the scope here.",
        "404": "There is no such resource, or the key is not admitted to it.",
        "429": "The key has sent over \(KeyRateLimit.standard) requests in this minute, or too much work waits. See Retry-After.",
        "500": "The request has failed on our side.",
        "503": "The service cannot answer just now. See Retry-After.",
    ]

    /// By name.
    private(set) var schemas: [String: JSONText] = [:]

    mutating func operation(_ list: APIList) -> JSONText {
        var problems: [String: String] = Self.problems
        problems["409"] = list.conflict
        var responses: [String: JSONText] = problems.mapValues { (why: String) -> JSONText in
            ["description": .text(why), "content": ["application/problem+json": ["schema": ["$ref": "#/components/schemas/Problem"]]]]
        }
        responses["200"] = ["description": "One page of the list.", "content": ["application/json": ["schema": page(of: list.row)]]]
        let further: String = list.furtherScope.map { " Some fields also need the scope `\($0.rawValue)`." } ?? ""
        return [
            "operationId": .text(list.operation), "tags": [.text(list.scope.rawValue)], "summary": .text(list.summary),
            "description": .text("Needs the scope `\(list.scope.rawValue)`.\(further)"), "security": [["key": []]],
            "parameters": .list(parameters(list.parameters)), "responses": .object(responses),
        ]
    }

    private mutating func page(of row: APIType) -> JSONText {
        guard case .object(let name, _) = row else { preconditionFailure("a row is an object") }
        let properties: [APIType.Property] = [
            APIType.Property(name: "data", about: "The rows of this page.", type: .list(row)),
            APIType.Property(name: "has_more", about: "Whether another page follows.", type: .flag),
            APIType.Property(name: "next_cursor", about: "The `cursor` of the next page; null on the last page.", type: .optional(.text)),
        ]
        return schema(of: .object(name: "\(name)List", properties))
    }

    private mutating func parameters(_ declared: [APIParameter]) -> [JSONText] {
        func parameter(_ name: String, _ about: String, _ schema: JSONText, isRequired: Bool = false) -> JSONText {
            ["name": .text(name), "in": "query", "description": .text(about), "required": .flag(isRequired), "schema": schema]
        }
        var all: [JSONText] = []
        for one in declared {
            switch one {
            case .period:
                let last: String = "The last day, which is included. A period has at most \(APIQuery.maximumDays) days."
                all.append(parameter("from", "The first day, by the school's clock.", schema(of: .day), isRequired: true))
                all.append(parameter("to", last, schema(of: .day), isRequired: true))
            case .day(let name, let about): all.append(parameter(name, about, schema(of: .day)))
            case .id(let name, let about): all.append(parameter(name, about, schema(of: .identifier)))
            }
        }
        let maximum: JSONText = .number(APIQuery.maximumLimit)
        return all + [
            parameter("limit", "The most rows on a page.", ["type": "integer", "minimum": 1, "maximum": maximum, "default": maximum]),
            parameter("cursor", "The `next_cursor` of the previous page. Repeat that page's filters with it.", schema(of: .text)),
        ]
    }

    private mutating func schema(of type: APIType) -> JSONText {
        switch type {
        case .identifier: return ["type": "string", "format": "uuid"]
        case .text: return ["type": "string"]
        case .flag: return ["type": "boolean"]
        case .integer: return ["type": "integer", "format": "int64"]
        case .kopecks: return ["type": "integer", "format": "int64", "x-unit": "kopecks"]
        case .day: return ["type": "string", "format": "date"]
        case .moment: return ["type": "string", "format": "date-time"]
        case .choice(let values): return ["type": "string", "enum": .list(values.map { .text($0) })]
        case .optional(let wrapped): return ["anyOf": [schema(of: wrapped), ["type": "null"]]]
        case .list(let element): return ["type": "array", "items": schema(of: element)]
        case .object(let name, let properties):
            var described: [String: JSONText] = [:]
            for one in properties { described[one.name] = schema(of: one.type).adding(["description": .text(one.about)]) }
            schemas[name] = ["type": "object", "properties": .object(described), "required": .list(properties.map { .text($0.name) })]
            return ["$ref": .text("#/components/schemas/\(name)")]
        }
    }
}
