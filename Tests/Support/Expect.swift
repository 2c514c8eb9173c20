import Foundation
public import Testing

// `#expect` cannot show the values of a condition that contains `try` or `await`, and its expansion is slow to compile. These
// functions take its place there: `try await expectEqual(mother.get(path).status, .ok)`.

/// Records an issue, with the line of source code, unless the condition holds. The test goes on.
public func expect(
    _ condition: Bool, _ comment: @autoclosure () -> Comment? = nil,
    fileID: StaticString = #fileID, filePath: StaticString = #filePath, line: Int = #line
) {
    guard !condition else { return }
    recordFailure(values: nil, comment(), at: SourceLocation(fileID: "\(fileID)", filePath: "\(filePath)", line: line, column: 1))
}

/// Records an issue, with the line of source code and both values, unless they are equal. The test goes on.
public func expectEqual<Value: Equatable>(
    _ actual: Value, _ expected: Value, _ comment: @autoclosure () -> Comment? = nil,
    fileID: StaticString = #fileID, filePath: StaticString = #filePath, line: Int = #line
) {
    guard actual != expected else { return }
    let place = SourceLocation(fileID: "\(fileID)", filePath: "\(filePath)", line: line, column: 1)
    recordFailure(values: "\(String(describingForTest: actual)) is not \(String(describingForTest: expected))", comment(), at: place)
}

private func recordFailure(values: String?, _ comment: Comment?, at place: SourceLocation) {
    let lines = (try? String(contentsOfFile: place.filePath, encoding: .utf8))?.components(separatedBy: "\n")
    let source = lines?.dropFirst(place.line - 1).first?.trimmingCharacters(in: .whitespaces)
    let parts: [String?] = ["Expectation failed", source, values, comment?.rawValue]
    Issue.record(Comment(rawValue: parts.compactMap(\.self).joined(separator: ": ")), sourceLocation: place)
}
