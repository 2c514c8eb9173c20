import Foundation
public import Testing

// `#expect` cannot show the values of a condition that contains `try` or `await`, and its expansion is slow to compile, most of all
// around `==`. These functions take its place in both cases: `try await expectEqual(mother.get(path).status, .ok)`.

/// Records an issue, with the line of source code, unless the condition holds. The test goes on.
public func expect(
    _ condition: Bool, _ comment: @autoclosure () -> Comment? = nil,
    fileID: StaticString = #fileID, filePath: StaticString = #filePath, line: Int = #line
) {
    guard !condition else { return }
    recordFailure(comparing: nil, comment(), fileID: fileID, filePath: filePath, line: line)
}

/// Records an issue, with the line of source code and both values, unless they are equal. The test goes on.
public func expectEqual<Value: Equatable>(
    _ actual: Value, _ expected: Value, _ comment: @autoclosure () -> Comment? = nil,
    fileID: StaticString = #fileID, filePath: StaticString = #filePath, line: Int = #line
) {
    guard actual != expected else { return }
    recordFailure(comparing: (actual, expected), comment(), fileID: fileID, filePath: filePath, line: line)
}

/// The same for arrays. Without it, Swift 6.3 does not see that the rows of a query with one column are `Equatable`.
public func expectEqual<Element: Equatable>(
    _ actual: [Element], _ expected: [Element], _ comment: @autoclosure () -> Comment? = nil,
    fileID: StaticString = #fileID, filePath: StaticString = #filePath, line: Int = #line
) {
    guard actual != expected else { return }
    recordFailure(comparing: (actual, expected), comment(), fileID: fileID, filePath: filePath, line: line)
}

/// Records an issue, with the line of source code and the value, unless the value is nil. The test goes on.
public func expectNil<Value>(
    _ actual: Value?, _ comment: @autoclosure () -> Comment? = nil,
    fileID: StaticString = #fileID, filePath: StaticString = #filePath, line: Int = #line
) {
    guard let actual else { return }
    recordFailure(comparing: (actual, Value?.none as Any), comment(), fileID: fileID, filePath: filePath, line: line)
}

private func recordFailure(comparing pair: (Any, Any)?, _ comment: Comment?, fileID: StaticString, filePath: StaticString, line: Int) {
    let lines = (try? String(contentsOfFile: "\(filePath)", encoding: .utf8))?.components(separatedBy: "\n")
    let source = lines?.dropFirst(line - 1).first?.trimmingCharacters(in: .whitespaces)
    let values = pair.map { "\(String(describingForTest: $0.0)) is not \(String(describingForTest: $0.1))" }
    let parts: [String?] = ["Expectation failed", source, values, comment?.rawValue]
    Issue.record(
        Comment(rawValue: parts.compactMap(\.self).joined(separator: ": ")),
        sourceLocation: SourceLocation(fileID: "\(fileID)", filePath: "\(filePath)", line: line, column: 1))
}
