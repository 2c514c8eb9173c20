import CRabbitMQ

/// Makes a consumer declare and bind its queue with every connection. The broker deletes the queue when the consumer has gone.
///
/// The queue is exclusive: after a broken link, consuming resumes once the broker has missed the heartbeats of the old connection.
public struct TemporaryBinding: Sendable {
    let exchange: String
    let key: String
    let opened: @Sendable () -> Void

    /// - Parameters:
    ///   - exchange: one that exists.
    ///   - key: the pattern of routing keys that fills the queue.
    ///   - opened: is called each time consuming begins. What was published while there was no queue never arrives.
    public init(exchange: String, key: String, opened: @escaping @Sendable () -> Void = {}) {
        self.exchange = exchange
        self.key = key
        self.opened = opened
    }

    func declare(_ queue: String, on connection: Connection) throws {
        let passive: Int32 = 0
        let durable: Int32 = 0
        // RabbitMQ 4.3 refuses a queue that is neither durable nor exclusive. A durable one would be unavailable while its node is down.
        let exclusive: Int32 = 1
        let autoDelete: Int32 = 1
        _ = queue.withAMQPBytes {
            amqp_queue_declare(connection.state, Connection.channel, $0, passive, durable, exclusive, autoDelete, amqp_table_t())
        }
        try connection.checkReply("declaring queue \(queue)")
        queue.withAMQPBytes { queue in
            exchange.withAMQPBytes { exchange in
                key.withAMQPBytes { _ = amqp_queue_bind(connection.state, Connection.channel, queue, exchange, $0, amqp_table_t()) }
            }
        }
        try connection.checkReply("binding \(queue) to \(exchange)")
    }
}
