import Foundation
import Support

/// Holds the addresses that sources name to the routes that the services have.
struct AddressCheck {
    private let routes: Set<String>
    private let steps: [[Substring]]
    /// `/ledger` and the others.
    private let prefixes: Set<Substring>

    /// - Parameter routes: as the route books have them, and what else the services answer.
    init(routes: Set<String>) {
        self.routes = routes
        steps = routes.map { $0.split(separator: "/") }
        prefixes = Set(steps.compactMap(\.first))
    }

    /// What is wrong in a Swift file, each with its line.
    ///
    /// - Parameter isShared: whether the file serves several services, and so goes on from addresses that they give it.
    func problems(inSwift source: String, isShared: Bool = false) -> [String] {
        let all = SwiftToken.all(in: source)
        var problems: [String] = []
        var declaresRoutes = false
        // The names that declarations of routes go on from: `let one = "/journal/quizzes/{quiz}"`, also several in a tuple.
        var bases: Set<String> = []
        all.walk { tokens, index in
            if tokens[index].word == "RouteBook" { declaresRoutes = true }
            guard tokens[index].word == "let", let value = tokens.at(index + 3), tokens[index + 2].isSign("=") else { return }
            guard (value.inside("(")?.first ?? value).texts != nil else { return }
            bases.formUnion((tokens[index + 1].inside("(") ?? [tokens[index + 1]]).compactMap(\.word))
        }
        func read(_ tokens: [SwiftToken], isRoute: Bool = false) {
            for (index, token) in tokens.enumerated() {
                var problem: String?
                var namesRoute = false
                if let arguments = token.inside("("), tokens.at(index - 2)?.isSign(".") == true {
                    let isMade = tokens.at(index - 3)?.word == "Routes" && tokens[index - 1].word == "address"
                    if isMade { problem = self.problem(inCall: arguments.arguments) }
                    namesRoute = isMade || (declaresRoutes && tokens.at(index - 3)?.word == "book")
                } else if let texts = token.texts, !isRoute {
                    let goesOn = texts[0].isEmpty && token.children.first?.count == 1 && bases.contains(token.children[0][0].word ?? "")
                    let hasParameter = texts.contains { $0.utf8.contains(UInt8(ascii: "{")) }
                    let isBase = declaresRoutes && texts.count == 1 && tokens.at(index - 3)?.word == "let"
                    let isDeclaration = isBase || (declaresRoutes && goesOn) || (hasParameter && (declaresRoutes || texts.count > 1))
                    if !isDeclaration { problem = self.problem(inLiteral: texts, values: token.children, isShared: isShared) }
                }
                if let problem { problems.append("\(token.line): \(problem)") }
                for child in token.children { read(child, isRoute: namesRoute) }
            }
        }
        read(all)
        return problems
    }

    /// What is wrong with the values of a template's attributes.
    func problems(inTemplate source: String) -> [String] {
        source.components(separatedBy: "=\"").dropFirst().flatMap { rest -> [String] in
            // Each section within a value begins an address of its own, or an ending that may be left out.
            // In a letter, a whole address follows the name of the site.
            let value = rest.prefix { $0 != "\"" }.trimmingPrefix("{{site}}")
            var parts = [""]
            for (index, piece) in value.components(separatedBy: "{{").enumerated() {
                let text = index == 0 ? piece : piece.components(separatedBy: "}}").dropFirst().joined()
                if index > 0, piece.first.map("#^?$/".contains) == true {
                    parts.append(text)
                } else {
                    parts[parts.count - 1] += (index == 0 ? "" : Self.value) + text
                }
            }
            return parts.filter { part in
                part.hasPrefix(Self.value + "/")
                    ? part.contains(where: \.isLetter) && !endsRoute(part) : isOurs(part) && !leadsSomewhere(part)
            }.map { "«\($0)» is no route" }
        }
    }

    /// Whether a path, with any query or fragment, is `/` or matches a route or its JSON.
    func leadsSomewhere(_ address: String) -> Bool {
        let path = Self.steps(of: address)
        return path.isEmpty || steps.contains { $0.count == path.count && Self.matches(path, $0) }
    }

    /// Stands for what a template fills in.
    private static let value = "{}"

    private func problem(inCall arguments: [[SwiftToken]]) -> String? {
        guard let first = arguments.first, first.count == 1, let route = first[0].constant else { return "the route is no literal" }
        let isJSON = route.hasSuffix(".json") && routes.contains(String(route.dropLast(".json".count)))
        guard routes.contains(route) || isJSON || route == "/" else { return "«\(route)» is in no route book" }
        let wanted = route.count { $0 == "{" }
        let given = arguments.dropFirst().count { $0.label == nil }
        return wanted == given ? nil : "«\(route)» takes \(wanted) values and is given \(given)"
    }

    private func problem(inLiteral texts: [String], values: [[SwiftToken]], isShared: Bool) -> String? {
        guard texts.count > 1 else { return isOurs(texts[0]) && !leadsSomewhere(texts[0]) ? "«\(texts[0])» is no route" : nil }
        let whole = texts.joined(separator: Self.value)
        // A constant address may follow the name of the site.
        if texts.count == 2, texts[0].isEmpty, isOurs(texts[1]) { return problem(inLiteral: [texts[1]], values: [], isShared: isShared) }
        let hasBase = texts[0].isEmpty && !isShared
        let goesOnFromBase = hasBase && texts[1].hasPrefix("/") && endsRoute(whole)
        // The page's own address names no route that could be wrong.
        let isOwn = values[0].compactMap(\.word) == ["visit", "path"]
        let addsQuery = hasBase && !isOwn && texts[1].hasPrefix("?") && texts[1].contains("=")
        guard texts.contains(where: isOurs) || goesOnFromBase || addsQuery else { return nil }
        return "«\(whole)» is put together by hand; use Routes.address"
    }

    private func isOurs(_ text: String) -> Bool {
        text.utf8.first == UInt8(ascii: "/") && Self.steps(of: text).count > 1 && prefixes.contains(Self.steps(of: text)[0])
    }

    /// Whether what follows a base, as in `{{address}}/withdrawal`, is the end of some route.
    private func endsRoute(_ address: String) -> Bool {
        let ending = Array(Self.steps(of: address).dropFirst())
        guard ending.joined().contains(where: \.isLetter) else { return false }
        return steps.contains { route in
            let end = Array(route.suffix(ending.count))
            let namesEachStep = zip(ending, end).allSatisfy { !$1.hasPrefix("{") || $0.hasPrefix(Self.value) }
            return route.count > ending.count && namesEachStep && Self.matches(ending, end)
        }
    }

    private static func steps(of address: String) -> [Substring] { address.prefix { $0 != "?" && $0 != "#" }.split(separator: "/") }

    private static func matches(_ path: [Substring], _ route: [Substring]) -> Bool {
        zip(path, route).allSatisfy { step, wanted in
            step == wanted || wanted.hasPrefix("{") || step == wanted + ".json" || step == wanted + value
        }
    }
}
