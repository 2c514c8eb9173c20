import Foundation
import Kernel
import Support
import Testing
import Web

@Suite("Addresses of routes") struct RoutesTests {
    @Test("values fill the parameters in order, and a query leaves out what is nil") func filled() throws {
        let child = UUID.v7()
        let week = Day("2026-11-16")
        let subject = nil as String?
        expectEqual(
            Routes.address("/a/{child}/b/{number}.csv", child, 7, query: ["subject": subject, "week": week, "page": 2], fragment: "day-3"),
            "/a/\(child.text)/b/7.csv?week=2026-11-16&page=2#day-3")
        expectEqual(Routes.address("/a", query: ["subject": subject]), "/a")
    }

    @Test("a text stays one value, whatever it holds", arguments: ["a/b?c#d", "x&y=z", "50% +1", "Русский язык", "{child}", "\"><\n"])
    func escaped(_ text: String) throws {
        let address = try #require(URLComponents(string: Routes.address("/a/{name}/b", text, query: ["q": text], fragment: text)))
        expectEqual(address.percentEncodedPath.split(separator: "/").map { String($0).removingPercentEncoding }, ["a", text, "b"])
        expectEqual(address.queryItems, [URLQueryItem(name: "q", value: text)])
        expectEqual(address.percentEncodedQuery?.contains("+"), false)
        expectEqual(address.fragment, text)
    }
}
