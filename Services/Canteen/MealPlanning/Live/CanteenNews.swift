import Postgres

/// The channels that wake requests waiting for a change, in every instance of the service.
enum CanteenNews {
    /// Wakes the tills that wait for the end of a sale.
    static let salesEnded = CommittedChanges(channel: "canteen_sales")

    /// Wakes the pages on which a kitchen sees how much to cook, by school.
    static let ordersChanged = CommittedChanges(channel: "canteen_orders")
}
