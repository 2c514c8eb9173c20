/// The inputs of one form or query: a struct whose stored properties are ``Input``s, ``PeriodInput``s, arrays of them, or other `Inputs`.
/// A route names those that its handler reads, and its OpenAPI description follows.
public protocol Inputs: Sendable {}

/// An input is the `Inputs` of a route that has no other.
extension Input: Inputs {}
extension PeriodInput: Inputs {}

/// Several `Inputs` of one route: `inputs: BookInputs().and(CopyInputs())`.
private struct JoinedInputs: Inputs {
    let parts: [any Inputs]
}

/// Inputs that a route describes otherwise than they are declared.
private struct RedefinedInputs: Inputs {
    let changed: [InputDefinition]

    init(_ inputs: any Inputs, _ change: (inout InputDefinition) -> Void) {
        var changed = inputs.definitions
        for index in changed.indices { change(&changed[index]) }
        self.changed = changed
    }
}

/// An input whatever its value is.
private protocol DefinedInput {
    var definition: InputDefinition { get }
}

extension Input: DefinedInput {}

extension Inputs {
    /// Returns these inputs joined with others. Of two inputs with one name, the later describes it.
    public func and(_ others: any Inputs...) -> any Inputs { JoinedInputs(parts: [self] + others) }

    /// These inputs for a route that accepts some requests without them, so that none is described as required.
    public var conditional: any Inputs { RedefinedInputs(self) { $0.isRequired = false } }

    /// These inputs for a POST route that reads them from its query, and not from its form.
    public var inQuery: any Inputs { RedefinedInputs(self) { $0.isInQuery = true } }

    /// The definitions of all inputs, for the OpenAPI document; found by reflection, so that no list repeats them.
    var definitions: [InputDefinition] { Self.definitions(in: self) }

    private static func definitions(in value: Any) -> [InputDefinition] {
        if let input = value as? any DefinedInput {
            return [input.definition] + (input.definition.takesPasted ? [PastedCells.definition, CarriedFile.definition] : [])
        }
        if let redefined = value as? RedefinedInputs { return redefined.changed }
        return Mirror(reflecting: value).children.flatMap { definitions(in: $0.value) }
    }
}
