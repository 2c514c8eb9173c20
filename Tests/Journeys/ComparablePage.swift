import Foundation
import Support
import Testing

/// A page without what may differ between two looks at it. The walk of strangers compares thousands, so this reads bytes.
enum ComparablePage {
    /// Leaves out the clock, the identifiers of the address, which a page may give back, and the name of the reader's offline cache.
    static func text(of page: String, at path: String) -> String {
        var bytes = Data(page.utf8)
        while let start = bytes.range(of: Data(#" data-pocket=""#.utf8)), let end = bytes[start.upperBound...].firstIndex(of: 0x22) {
            bytes.removeSubrange(start.lowerBound...end)
        }
        var from = 0
        while let day = bytes.range(of: Data("Данные на ".utf8), in: from..<bytes.count)?.upperBound {
            if let comma = bytes[day...].prefix(24).firstIndex(of: 0x2C) { bytes.removeSubrange(day..<comma) }
            from = day
        }
        // The footer's link names the reader's own school, which is compared even if the address names it too.
        from = 0
        while let link = bytes.range(of: Data("/identity/privacy?school=".utf8), in: from..<bytes.count)?.upperBound {
            bytes.insert(0x7E, at: min(link + 1, bytes.count))
            from = link
        }
        for identifier in path.split(separator: "/") where UUID(uuidString: String(identifier.prefix(36))) != nil {
            while let found = bytes.range(of: Data(identifier.prefix(36).utf8)) { bytes.replaceSubrange(found, with: "-".utf8) }
        }
        func isDigit(_ place: Int) -> Bool { bytes.indices.contains(place) && (0x30...0x39).contains(bytes[place]) }
        from = 0
        while let colon = bytes.range(of: Data(":".utf8), in: from..<bytes.count)?.lowerBound {
            from = colon + 1
            guard isDigit(colon - 1), isDigit(colon + 1), isDigit(colon + 2) else { continue }
            from = isDigit(colon - 2) ? colon - 2 : colon - 1
            bytes.removeSubrange(from...colon + 2)
        }
        return String(decoding: bytes, as: UTF8.self)
    }
}

@Suite struct ComparablePageTests {
    @Test("only the clock, the address's identifiers and the cache's name are left out of a page") func leftOut() {
        let asked = UUID().uuidString.lowercased()
        let other = UUID().uuidString.lowercased()
        let page = #"<body data-pocket="a1" id="b">9:05, 14:30; счёт 3:2 \#(asked) \#(other):"#
        expectEqual(ComparablePage.text(of: page, at: "/children/\(asked)/diary"), #"<body id="b">, ; счёт 3:2 - \#(other):"#)
        let aroundMidnight = ["Данные на 30 сентября, 23:59.", "Данные на 1 октября, 0:00."]
        expectEqual(aroundMidnight.map { ComparablePage.text(of: $0, at: "/") }, ["Данные на , .", "Данные на , ."])
    }
}
