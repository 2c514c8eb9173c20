import Foundation
import HTTPTypes
import Support
import Testing

@testable import Web

@Suite("Pieces of a file") struct RangeTests {
    private func answer(to range: String?) -> String {
        let answer = Answer.bytes(Data("abcdef".utf8), type: "text/plain", range: range)
        var words = ["\(answer.status.code)", answer.fields[.contentRange]]
        if case .bytes(let data, _) = answer.body { words.append(String(decoding: data, as: UTF8.self)) }
        return words.compactMap { $0 }.joined(separator: " ")
    }

    @Test(
        "The piece that is asked for comes, as far as the file goes",
        arguments: [
            ("0-1", "206 bytes 0-1/6 ab"), ("4-", "206 bytes 4-5/6 ef"), ("3-99", "206 bytes 3-5/6 def"), ("-2", "206 bytes 4-5/6 ef"),
            ("-99", "206 bytes 0-5/6 abcdef"), ("6-", "416 bytes */6"), ("-0", "416 bytes */6"),
        ])
    func piece(range: String, expected: String) {
        expectEqual(answer(to: "bytes=\(range)"), expected)
    }

    @Test(
        "Who asks for no single piece gets the whole",
        arguments: [nil, "bytes=-", "bytes=3-1", "bytes=0-1,3-4", "lines=0-1", "bytes=0-99999999999999999999"])
    func whole(range: String?) {
        expectEqual(answer(to: range), "200 abcdef")
    }
}
