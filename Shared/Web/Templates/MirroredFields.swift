/// Reads fields through the public `Mirror`, for a runtime whose offsets ``ReflectionCheck`` does not trust.
///
/// A mirror gives a field's value and not its place, so each value is copied to a place that lasts as long as this object.
final class MirroredFields {
    private struct Record: Hashable {
        let shape: ObjectIdentifier
        let place: UnsafeRawPointer
    }

    private var records: [Record: [FieldKey: Held]] = [:]
    private var releases: [() -> Void] = []

    deinit {
        for release in releases { release() }
    }

    func field(_ key: FieldKey, of held: Held) -> Held? {
        let record = Record(shape: ObjectIdentifier(held.shape), place: held.place)
        if let known = records[record] { return known[key] }
        var fields: [FieldKey: Held] = [:]
        if let mirror = held.shape.mirror?(held.place), mirror.displayStyle == .struct || mirror.displayStyle == .tuple {
            for case (let name?, let value) in mirror.children { fields[FieldKey(name)] = hold(any: value) }
        }
        records[record] = fields
        return fields[key]
    }

    /// The Swift 6.3 compiler crashes when `_openExistential` is given a method, so a local function stands between.
    private func hold(any value: Any) -> Held {
        func opened<Value>(_ value: Value) -> Held { hold(value) }
        return _openExistential(value, do: opened)
    }

    private func hold<Value>(_ value: Value) -> Held {
        let place = UnsafeMutablePointer<Value>.allocate(capacity: 1)
        place.initialize(to: value)
        releases.append { place.deinitialize(count: 1).deallocate() }
        return Held(shape: .of(Value.self, by: .mirror), place: place)
    }
}
