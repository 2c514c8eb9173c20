/// The inputs of one form or query: a struct whose stored properties are ``Input``s, ``PeriodInput``s, arrays of them, or other `Inputs`.
/// A route names it, and its OpenAPI description follows.
public protocol Inputs: Sendable {}

/// An input is the `Inputs` of a route that has no other.
extension Input: Inputs {}
extension PeriodInput: Inputs {}

/// Several `Inputs` of one route: `inputs: BookInputs().and(CopyInputs())`.
private struct JoinedInputs: Inputs {
    let parts: [any Inputs]
}

/// An input whatever its value is.
private protocol DefinedInput {
    var definition: InputDefinition { get }
}

extension Input: DefinedInput {}

extension Inputs {
    /// Returns these inputs joined with others.
    public func and(_ others: any Inputs) -> any Inputs { JoinedInputs(parts: [self, others]) }

    /// The definitions of all inputs, for the OpenAPI document; found by reflection, so that no list repeats them.
    var definitions: [InputDefinition] { Self.definitions(in: self) }

    private static func definitions(in value: Any) -> [InputDefinition] {
        if let input = value as? any DefinedInput {
            return [input.definition] + (input.definition.takesPasted ? [PastedCells.definition] : [])
        }
        return Mirror(reflecting: value).children.flatMap { definitions(in: $0.value) }
    }
}
