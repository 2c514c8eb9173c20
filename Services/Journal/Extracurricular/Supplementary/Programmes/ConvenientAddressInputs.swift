import Foundation
import Kernel
import Postgres
import Web

/// The fields for the three ways to set a convenient address: typed text, a nearby organisation, or coordinates.
struct ConvenientAddressInputs: Inputs {
    let typed = Input.line(
        "address", .tr("Preferred address"), maximumLength: ConvenientAddress.maximumLength,
        hint: .tr("Street and house number, seen only by you. The nearest programmes come first.")
    ).or("")
    /// The organisation near the address.
    let near = Input.identifier(
        "near", .tr("It is near"), hint: .tr("We fill this in when we know an organisation in your street. Otherwise choose one.")
    ).optional
    let place = Input.coordinates(
        .tr("or its coordinates"), hint: .tr("Copy them from any map. We do not look addresses up."))

    /// The fields, filled in with a guardian's address.
    func fields(_ address: ConvenientAddress?, _ form: FormRenderer, in transaction: borrowing Transaction) throws -> [Field] {
        let open = try Organisation.open(in: transaction).filter { $0.place != nil }
        let names = try Organisation.names(of: open.map(\.id), in: transaction)
        let beside = open.filter { $0.place == address?.place }
        let here = beside.first { names[$0.id] == address?.placeName } ?? beside.first
        let places = open.compactMap { one -> (value: UUID?, title: String)? in
            names[one.id].map { (one.id, [$0, one.address].filter { !$0.isEmpty }.joined(separator: ", ")) }
        }.sorted { $0.title < $1.title }
        let elsewhere = here == nil ? address?.place : nil
        return [
            form.field(typed, address?.typed), form.field(near, here?.id, among: places, blank: form.visit.tr("Not given")),
            form.field(place, elsewhere),
        ]
    }

    /// Saves the address from a form and returns it; a form without these fields leaves it unchanged.
    ///
    /// A changed field prevails over unchanged ones: first the coordinates, then the organisation, then the text.
    @discardableResult
    func save(_ reader: FormReader, of guardian: UUID, in transaction: borrowing Transaction) throws -> ConvenientAddress? {
        let (text, chosen, coordinates) = try reader.read(typed, near, place)
        let known = try ConvenientAddress.of(guardian, in: transaction)
        guard reader.has(typed) || reader.has(near) || reader.has(place) else { return known }
        let organisation = try chosen.map { try Organisation.of($0, in: transaction) }.flatMap { $0.isOpen ? $0 : nil }
        let byCoordinates = coordinates.map { ConvenientAddress(typed: text, place: $0, placeName: $0.text) }
        let byOrganisation = try organisation.flatMap { try ConvenientAddress.near($0, typed: text, in: transaction) }
        let said = [byCoordinates, byOrganisation].compactMap(\.self)
        var address = said.first { $0.place?.text != known?.place?.text }
        // A first text names the place that was chosen before; another text is another address.
        let hasMoved = !text.isEmpty && !(known?.typed ?? "").isEmpty && text != known?.typed
        if address == nil, text != known?.typed || said.isEmpty {
            address = try ConvenientAddress.placing(text, in: transaction)
            if address?.place == nil, !hasMoved, !said.isEmpty { address = nil }
        }
        address = address ?? said.last
        try ConvenientAddress.save(address, of: guardian, in: transaction)
        return address
    }
}
