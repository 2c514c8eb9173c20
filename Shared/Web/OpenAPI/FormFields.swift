import Foundation
import HTTPTypes
import Kernel

/// What the forms of a service's pages send, read from the templates: the page and the document cannot differ.
struct FormFields: Sendable {
    struct Field: Sendable, Equatable {
        let name: String
        /// As the page's input has it: `text`, `date`, `password` …
        var type = "text"
        var isRequired = false
        var most: Int?
        var choices: [String] = []
        /// Sent several times, as ticked boxes are.
        var isMany = false
        /// What it takes, where its ``Input`` says so.
        var summary: String? = nil
    }

    private struct Form {
        let template: String
        let method: String
        /// Whether the whole action is one of the page's values, `{{address}}`.
        let isActionUnknown: Bool
        /// Of the action's path, `/identity/people/{{id}}/snils`.
        let steps: [Substring]
        let fields: [Field]
    }

    private static let form: TextPattern = TextPattern(#"(?s)<form\b([^>]*)>(.*?)</form>"#)
    /// What follows `#` is a place on the next page and is not sent; `{{#` opens a section.
    private static let sentAddress: TextPattern = TextPattern(#"^(?:\{\{[^}]*\}\}|[^#])*"#)
    private static let loneValue: TextPattern = TextPattern(#"^\{\{[\w.]+\}\}$"#)
    private static let partial: TextPattern = TextPattern(#"\{\{> ([\w-]+/[\w/-]+)\}\}"#)
    private static let control: TextPattern = TextPattern(#"(?s)<(input|select|textarea|button)\b((?:[^>{]|\{\{[^}]*\}\}|\{)*)>"#)
    private static let sharedField: TextPattern = TextPattern(#"\{\{#([a-z]\w*)\}\}\s*\{\{> (field|file)\}\}"#)
    private static let attribute: TextPattern = TextPattern(#"([a-z][a-z-]*)(?:="([^"]*)")?"#)

    private let forms: [Form]

    /// - Parameter templates: the texts of all templates by name.
    init(_ templates: [String: String]) {
        forms = templates.sorted { $0.key < $1.key }.flatMap { name, text in
            Self.form.matches(in: text).compactMap { match -> Form? in
                let tag = Self.attributes(match[1])
                guard let action = tag["action"].flatMap({ Self.sentAddress.matches(in: $0).first?[0] }) else { return nil }
                let fields = Self.fields(Self.whole(match[2], templates))
                let steps = action.prefix { $0 != "?" }.split(separator: "/", omittingEmptySubsequences: false)
                let isUnknown = !Self.loneValue.matches(in: action).isEmpty
                return Form(template: name, method: tag["method"] ?? "get", isActionUnknown: isUnknown, steps: steps, fields: fields)
            }
        }
    }

    /// A form with the partials of its page in their places; the shared ones are known by name.
    private static func whole(_ text: String, _ templates: [String: String], depth: Int = 3) -> String {
        guard depth > 0 else { return text }
        return partial.replacingMatches(in: text) { whole(templates[$0[1]] ?? "", templates, depth: depth - 1) }
    }

    /// The fields of the forms that lead to a route, none when no page's does.
    ///
    /// - Parameters:
    ///   - path: as the route book has it, `/identity/people/{person}/snils`.
    ///   - template: of the page that the form stands on, where that is known; its forms count whose address only the page knows.
    func fields(method: String, path: String, template: String?) -> [Field] {
        let wanted = path.split(separator: "/", omittingEmptySubsequences: false)
        var found = forms.filter { $0.method == method && Self.leads($0.steps, to: wanted) }
        if found.isEmpty, let template {
            found = forms.filter { $0.method == method && $0.template == template && $0.isActionUnknown }
        }
        var fields: [String: Field] = [:]
        for field in found.flatMap(\.fields) {
            // What is required on one page and absent from another is not required.
            var field = field
            if found.count > 1 { field.isRequired = false }
            if let other = fields[field.name], other.type == "radio" { field.choices = other.choices + field.choices }
            fields[field.name] = field
        }
        return fields.values.sorted { $0.name < $1.name }
    }

    /// The fields of a route: those of the pages' forms, described by the route's ``Inputs``, and the inputs that no template names.
    ///
    /// An input never makes a field required, for programs were promised that they need not send it.
    func fields(of route: RouteBook.Route) -> [Field] {
        let shown = fields(method: route.method == .get ? "get" : "post", path: route.path, template: route.shape?.template)
        var fields = Dictionary(shown.map { ($0.name, $0) }, uniquingKeysWith: { first, _ in first })
        for input in route.inputs?.definitions ?? [] {
            var field = fields[input.name] ?? Field(name: input.name, isMany: input.isMany && input.control != .file)
            if input.control == .file { field.type = "file" }
            if input.control == .password { field.type = "password" }
            field.most = input.maximumLength ?? field.most
            field.summary = input.summary + (input.isRequired && route.method != .get ? "; not empty" : "")
            fields[input.name] = field
        }
        return fields.values.sorted { $0.name < $1.name }
    }

    /// Whether an action's text, its values being anything, is the route's path.
    private static func leads(_ steps: [Substring], to wanted: [Substring]) -> Bool {
        guard steps.count == wanted.count else { return false }
        return zip(steps, wanted).allSatisfy { step, part in part.hasPrefix("{") ? step.hasPrefix("{{") : step == part }
    }

    private static func fields(_ text: String) -> [Field] {
        var fields: [Field] = []
        func add(_ field: Field) {
            if let index = fields.firstIndex(where: { $0.name == field.name }) {
                fields[index].choices += field.choices
                if field.type == "checkbox" { fields[index].isMany = true }
            } else {
                fields.append(field)
            }
        }
        for match in control.matches(in: text) {
            let tag = attributes(match[2])
            guard let name = tag["name"], !name.contains("{{") else { continue }
            let type = match[1] == "input" ? tag["type"] ?? "text" : match[1]
            var field = Field(name: name, type: type, most: tag["maxlength"].flatMap { Int($0) })
            // A button's name is sent when it is the one that was pressed.
            field.isRequired = tag["required"] != nil && type != "radio" && type != "checkbox"
            if type == "radio" || type == "button", let value = tag["value"], !value.contains("{{") { field.choices = [value] }
            add(field)
        }
        // `{{#amount}}{{> field}}{{/amount}}`: named as the page's property.
        for match in sharedField.matches(in: text) where match[1] != "fields" {
            let property = match[1]
            add(
                Field(
                    name: property.hasSuffix("Field") ? String(property.dropLast("Field".count)) : property,
                    type: match[2] == "file" ? "file" : "text"))
        }
        return fields
    }

    private static func attributes(_ text: String) -> [String: String] {
        var attributes: [String: String] = [:]
        for match in attribute.matches(in: text) {
            attributes[match[1]] = attributes[match[1]] ?? match[2]
        }
        return attributes
    }
}
