import Foundation
import Kernel

/// Where a page leads: its links, and its forms as a browser would send them.
struct PageOffers {
    struct Input {
        let name: String
        var value: String
        /// What a person might write there, if it is empty.
        var guess = ""
        var isRequired = false
    }

    struct Offer {
        let isPost: Bool
        let address: String
        var inputs: [Input] = []
        var file: String?
    }

    private(set) var offers: [Offer] = []

    init(_ html: String, today: Day) {
        var form: Offer?
        var select: String?
        for tag in html.components(separatedBy: "<") {
            if tag.hasPrefix("a "), let address = Self.attribute("href", tag) {
                offers.append(Offer(isPost: false, address: address))
            } else if tag.hasPrefix("form ") {
                form = Self.attribute("action", tag).map { Offer(isPost: Self.attribute("method", tag) == "post", address: $0) }
            } else if tag.hasPrefix("/form"), let whole = form {
                offers.append(whole)
                form = nil
            } else if tag.hasPrefix("select ") {
                select = Self.attribute("name", tag)
            } else if tag.hasPrefix("option "), let select, let value = Self.attribute("value", tag), !value.isEmpty {
                if tag.contains(" selected") { form?.inputs.removeAll { $0.name == select } }
                if form?.inputs.last?.name != select { form?.inputs.append(Input(name: select, value: value)) }
            } else if tag.hasPrefix("/select") {
                select = nil
            } else if tag.hasPrefix("input ") || tag.hasPrefix("textarea "), let name = Self.attribute("name", tag), name != "once" {
                let type = Self.attribute("type", tag) ?? "text"
                var input = Input(name: name, value: Self.attribute("value", tag) ?? "", isRequired: tag.contains(" required"))
                if type == "file" {
                    form?.file = name
                } else if type == "checkbox" || type == "radio" {
                    guard form?.inputs.contains(where: { $0.name == name }) == false else { continue }
                    if input.value.isEmpty { input.value = "on" }
                    form?.inputs.append(input)
                } else {
                    if type != "hidden" { input.guess = Self.guess(name, type: Self.attribute("inputmode", tag) ?? type, today: today) }
                    form?.inputs.append(input)
                }
            }
        }
    }

    private static func attribute(_ name: String, _ tag: String) -> String? {
        let pieces = tag.components(separatedBy: " \(name)=\"")
        guard pieces.count > 1 else { return nil }
        return pieces[1].components(separatedBy: "\"")[0].replacingOccurrences(of: "&amp;", with: "&")
    }

    /// - Parameter type: of the input, or its `inputmode`.
    static func guess(_ name: String, type: String, today: Day) -> String {
        let isEnd = ["until", "to", "end", "last", "due", "close"].contains { name.hasPrefix($0) }
        if name == "account" { return "0000000000" }
        if name == "who" || name == "reader" { return "Секретина0" }
        switch type {
        case "date": return name.hasPrefix("b") ? "2015-05-14" : (isEnd ? today + 7 : today).iso
        case "time": return isEnd ? "17:45" : "17:00"
        case "email": return "edge@example.org"
        case "tel": return "+79160001122"
        case "number", "numeric": return "2"
        case "decimal": return "10"
        default: return "Слово"
        }
    }
}
