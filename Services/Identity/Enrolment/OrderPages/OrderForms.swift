import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The handlers of the forms that issue, number, correct and cancel orders about pupils.
struct OrderForms: Sendable {
    static let keepsPlaces = Input.tick("keep")
    /// The kind of lines to detach from an order, without cancelling their movements.
    static let released = Input<OrderKind>.choice("release", of: Array(OrderKind.allCases)).optional

    let cabinet: Cabinet

    func issue(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let inputs = NewOrderPage.inputs
        let school = try visit.uuid("school")
        var errors = FieldErrors()
        let paper = inputs.line.paper.paper(in: reader, noting: &errors)
        let council = inputs.council(in: reader, noting: &errors)
        let isNewChild = reader[inputs.kind] == .enrolment && reader[inputs.pupils]?.isEmpty == true
        let child = isNewChild ? Self.newcomer(in: reader, of: school, noting: &errors) : nil
        if reader[inputs.kind]?.endsStudies == false, reader[inputs.toClass] == nil {
            errors[inputs.toClass] = visit.tr("Choose the class.")
        }
        let (kind, pupils, day, reason, elsewhere) = try reader.read(
            inputs.kind, inputs.pupils, inputs.line.effective, inputs.line.reason, inputs.line.elsewhere, besides: errors)
        let order = IssueOrder(
            schoolID: school, kind: kind, pupils: pupils, effectiveOn: day ?? visit.today, toClassID: reader[inputs.toClass],
            reason: reason,
            elsewhere: elsewhere.isEmpty ? nil : elsewhere, council: council, isConditional: reader[inputs.isConditional] ?? false,
            paper: paper, by: visit.viewer.personID, now: visit.now, today: visit.today,
            mayJoin: inputs.line.paper.mayJoin(in: reader))
        let namesake = Namesake.Answer(reader[inputs.namesake])
        let lines = try await change(visit) { tx, outbox -> [OrderLine] in
            var order = order
            if let child { order.pupils = [try Self.pupil(child, namesake, in: tx)] }
            return try order.run(in: tx, outbox)
        }
        if let order = lines.first?.orderID { return Self.saved(order: order, of: school) }
        if lines.count == 1, let line = lines.first { return Self.saved(line: line.id, of: school) }
        return .seeOther(Routes.address("/identity/schools/{school}/waiting-lines", school, query: ["kind": kind.rawValue]))
    }

    private static func newcomer(in reader: FormReader, of school: UUID, noting errors: inout FieldErrors) -> Newcomer? {
        let person = NewOrderPage.inputs.person
        let name = person.name(in: reader, noting: &errors)
        let gender = person.gender(of: name, in: reader, noting: &errors)
        let born = reader.read(Input.birth(on: reader.visit.today), noting: &errors)
        let number = reader.read(person.number, noting: &errors)
        guard let name, let gender, let born else { return nil }
        return Newcomer(schoolID: school, name: name, gender: gender, birthDate: born, number: number)
    }

    /// Stores the new child and returns the ID, or returns the ID of the namesake who is being re-admitted.
    private static func pupil(_ child: Newcomer, _ namesake: Namesake.Answer, in tx: borrowing Transaction) throws -> UUID {
        if case .returns(let id) = namesake { return id }
        if namesake == .notAsked, try !Namesake.find(child.name, kind: "pupil", at: child.schoolID, in: tx).isEmpty {
            throw EntryRefused.namesakes
        }
        return try child.enter(in: tx)
    }

    func number(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let inputs = WaitingLinesPage.inputs
        let orders = try await Self.orders(visit)
        var errors = FieldErrors()
        let lines = reader[inputs.lines] ?? []
        let reason = reader.read(inputs.reason, noting: &errors)
        let paper = try inputs.paper.neededPaper(in: reader, besides: errors)
        let order = try await change(visit) { try orders.number(lines, as: paper, reason: reason, in: $0, $1) }
        return Self.saved(order: order, of: orders.schoolID)
    }

    func correctOrder(_ visit: Visit) async throws -> Answer {
        let id = try await order(visit)
        let orders = try await Self.orders(visit)
        let paper = try OrderPage.inputs.neededPaper(in: try await visit.formReader())
        try await change(visit) { try orders.correct(order: id, to: paper, in: $0, $1) }
        return Self.saved(order: id, of: orders.schoolID)
    }

    func renewNames(_ visit: Visit) async throws -> Answer {
        let id: UUID = try await order(visit)
        let orders = ChangeOrders(
            schoolID: try visit.uuid("school"), by: visit.viewer.personID, now: visit.now, today: visit.today)
        try await cabinet.database.transaction { tx in
            if try StoredOrder(visit, in: tx).isOutdated { try orders.renew(order: id, in: tx) }
        }
        return Self.saved(order: id, of: orders.schoolID)
    }

    func cancelOrder(_ visit: Visit) async throws -> Answer {
        let id = try await order(visit)
        let orders = try await Self.orders(visit)
        let (keeps, released) = try await visit.formReader().read(Self.keepsPlaces, Self.released)
        if let released {
            try await change(visit) { try orders.release(released, from: id, in: $0, $1) }
        } else {
            try await change(visit) { try orders.cancel(where: "l.order_id = \(id)", keepingPlaces: keeps, in: $0, $1) }
        }
        return Self.saved(order: id, of: orders.schoolID)
    }

    func correctLine(_ visit: Visit) async throws -> Answer {
        let id = try await line(visit)
        let orders = try await Self.orders(visit)
        let reader = try await visit.formReader()
        let inputs = OrderLinePage.inputs
        var errors = FieldErrors()
        let paper = inputs.paper.paper(in: reader, noting: &errors)
        let (day, reason, elsewhere) = try reader.read(inputs.effective, inputs.reason, inputs.elsewhere, besides: errors)
        let correction = ChangeOrders.Correction(
            day: day, reason: reason, elsewhere: reader.has(inputs.elsewhere) ? elsewhere : nil, paper: paper)
        try await change(visit) { try orders.correct(line: id, correction, in: $0, $1) }
        return Self.saved(line: id, of: orders.schoolID)
    }

    func cancelLine(_ visit: Visit) async throws -> Answer {
        let id = try await line(visit)
        let orders = try await Self.orders(visit)
        let keeps = try await visit.formReader().read(Self.keepsPlaces)
        try await change(visit) { try orders.cancel(where: "l.id = \(id)", keepingPlaces: keeps, in: $0, $1) }
        return Self.saved(line: id, of: orders.schoolID)
    }

    /// Runs a command in one transaction, and rethrows its refusals as `FieldErrors`.
    func change<T: Sendable>(_ visit: Visit, _ work: @escaping @Sendable (borrowing Transaction, Outbox) throws -> T) async throws -> T {
        do {
            return try await cabinet.enter(for: visit, work)
        } catch let refused as OrderRefused {
            throw FieldErrors(refused, visit)
        } catch let refused as RefusedAbout {
            // Nobody is stored of a new child whose order was refused.
            let name = try await cabinet.database.read {
                try $0.first("select surname || ' ' || given_name || '. ' from person where id = \(refused.pupil)", as: String.self)
            }
            throw FieldErrors([refused.refusal.field: (name ?? "") + visit.tr(refused.refusal.text)])
        }
    }

    private static func orders(_ visit: Visit) async throws -> ChangeOrders {
        let school = try visit.uuid("school")
        let mayJoin = PaperInputs().mayJoin(in: try await visit.formReader())
        return ChangeOrders(schoolID: school, by: visit.viewer.personID, now: visit.now, today: visit.today, mayJoin: mayJoin)
    }

    /// Returns the ID of the order in the request's path; throws `Problem.notFound` unless it is this school's.
    private func order(_ visit: Visit) async throws -> UUID {
        try await found("select id from pupil_order where id = \(try visit.uuid("order")) and school_id = \(try visit.uuid("school"))")
    }

    /// Returns the ID of the line in the request's path; throws `Problem.notFound` unless it is this school's.
    private func line(_ visit: Visit) async throws -> UUID {
        try await found("select id from order_line where id = \(try visit.uuid("line")) and school_id = \(try visit.uuid("school"))")
    }

    private func found(_ query: SQL) async throws -> UUID {
        guard let id = try await cabinet.database.read({ try $0.first(query, as: UUID.self) }) else { throw Problem.notFound }
        return id
    }

    private static func saved(order: UUID, of school: UUID) -> Answer {
        .seeOther(Routes.address("/identity/schools/{school}/orders/{order}", school, order, query: ["saved": 1]))
    }

    private static func saved(line: UUID, of school: UUID) -> Answer {
        .seeOther(Routes.address("/identity/schools/{school}/order-lines/{line}", school, line, query: ["saved": 1]))
    }
}
