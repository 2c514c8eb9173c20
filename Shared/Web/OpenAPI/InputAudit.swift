import HTTPTypes
import Kernel
import Logging
import Synchronization

/// Compares what a handler reads of one request with the inputs that its route declares, which are what OpenAPI describes.
///
/// Only an accepted request counts: the page of a refused form also reads the inputs of its other forms.
final class InputAudit: Sendable {
    private struct Observed {
        var readFromQuery: Set<String> = []
        var readFromForm: Set<String> = []
        var sent: Set<String> = []
    }

    private let observed: Mutex<Observed> = Mutex(Observed())

    /// Returns the query, which now notes every name that is read from it.
    func observing(query: Form) -> Form {
        var query = query
        query.onRead = { name in self.observed.withLock { _ = $0.readFromQuery.insert(name) } }
        return query
    }

    /// Notes which fields were sent, and returns the form, which now notes every name that is read from it.
    func observing(form: Form) -> Form {
        let sent = Set(form.values.keys).union(form.files.keys)
        observed.withLock { $0.sent = sent }
        var form = form
        form.onRead = { name in self.observed.withLock { _ = $0.readFromForm.insert(name) } }
        return form
    }

    /// Returns a sentence for each difference between the accepted request and the route's inputs.
    func faults(against inputs: RouteInputs) -> [String] {
        let observed = observed.withLock { $0 }
        func undeclared(_ names: Set<String>, _ declared: [InputDefinition]) -> [String] {
            names.filter { name in !declared.contains { $0.describes(name) } }.sorted()
        }
        let parameters = undeclared(observed.readFromQuery, inputs.query)
        let fields = undeclared(observed.readFromForm.subtracting([SentForms.field]), inputs.form)
        let absent = inputs.required.filter { !observed.sent.contains($0) }
        return parameters.map { "reads the query parameter «\($0)», which is not among its inputs" }
            + fields.map { "reads the field «\($0)», which is not among its inputs" }
            + absent.map { "accepts a form without the field «\($0)», which its inputs describe as required" }
    }
}

extension RouteBook.Route {
    /// Returns this route with an ``InputAudit`` of every request in a debug build, and unchanged in a release build.
    func auditingInputs(_ logger: Logger) -> RouteBook.Route {
        #if DEBUG
            let inputs = RouteInputs(of: self)
            let name = "\(method.rawValue) \(path)"
            @Sendable func audited<Outcome>(
                _ visit: Visit, _ handle: @Sendable (Visit) async throws -> Outcome, isAccepted: (Outcome) -> Bool
            ) async throws -> Outcome {
                let audit = InputAudit()
                var visit = visit
                visit.audit = audit
                let outcome = try await handle(visit)
                for fault in isAccepted(outcome) ? audit.faults(against: inputs) : [] {
                    if let report = SelfCheck.report {
                        report("\(name) \(fault)")
                    } else {
                        logger.error("a route's description is wrong", metadata: ["fault": "\(name) \(fault)"])
                    }
                }
                return outcome
            }
            var route = self
            switch act {
            case .answer(let handle): route.act = .answer { try await audited($0, handle) { $0.status.code < 400 } }
            case .live(let handle): route.act = .live { try await audited($0, handle) { _ in true } }
            case .list: break
            }
            return route
        #else
            return self
        #endif
    }
}
